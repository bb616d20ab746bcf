/** Describes how to perform a lesson's command in the Proxmox VE web interface, with one line per action. */

import type { Command } from '#course/script/script.ts';
import { clickPath } from '#course/web-interface/path.ts';
import type { Lang } from '#i18n/language.ts';
import type { ShellWorld } from '#shell/types.ts';
import { describeMove } from '#widgets/workbench/click-path/describe.ts';
import { ARROW, type PathStep } from '#widgets/workbench/click-path/step.ts';

export interface ClickLine {
  /** The node whose browser tab is used. Undefined if the path begins with that node. */
  readonly host: string | undefined;
  /** The navigation path: the entries to click in the resource tree and the menu, then the button. */
  readonly where: string;
  /** The dialog's values and its button, or a note on what the page does not show. */
  readonly rest: string;
}

function restOf({ groups, submit, note }: PathStep): string {
  const values = groups.map(({ place, fields }) => {
    const list = fields.map(({ label, value }) => `${label}: ${value}`).join('; ');
    return `${place.map((name) => ARROW + name).join('')} (${list})`;
  });
  return [...values, submit && ARROW + submit, note && `. ${note}`].join('');
}

/**
 * Returns the click path for a command. Empty if any part of it needs the shell, because a partial path would
 * mislead, and for `ifreload`, because the real Apply Configuration is disabled after a file was edited by hand.
 */
export function clickLines(command: Command, world: ShellWorld, lang: Lang): readonly ClickLine[] {
  const moves = clickPath([command], world);
  const isReload = moves.some((move) => move.kind === 'click' && move.click.action === 'network.apply');
  if (isReload || moves.some(({ kind }) => kind === 'shell')) return [];
  const lines = moves.flatMap((move) => {
    const step = describeMove(move, world, lang);
    if (move.kind !== 'click' || !step) return [];
    const where = step.crumbs.map(({ label }) => label).join(ARROW);
    const host = step.tab === undefined ? undefined : move.click.host;
    return [{ host, where, rest: restOf(step) }];
  });
  // One page can stand for several commands, such as `qm list; pct list`.
  return lines.filter((line, at) => JSON.stringify(line) !== JSON.stringify(lines[at - 1]));
}
