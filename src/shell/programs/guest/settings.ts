/** Derives the options of `qm` and `pct` from the table of guest options. */
import { type GuestType, guestOptions } from '#simulator/settings/guest-options.ts';
import type { OptionDeclaration } from '../../pve-cli/declaration.ts';
import { unsimulatedOption } from '../../pve-cli/unsimulated.ts';

/** What the command line adds to an option: its help text, and a check of its own. */
type Addition = string | readonly [description: string, refuse: OptionDeclaration['refuse']];
export type Additions = Readonly<Record<string, Addition>>;

export function settingDeclarations(
  type: GuestType,
  command: 'create' | 'set',
  additions: Additions,
): OptionDeclaration[] {
  return Object.entries(guestOptions(type)).flatMap(([name, option]): OptionDeclaration[] => {
    const { setBy = command, highestNumber } = option;
    if (setBy === 'system') return [];
    if (setBy !== command) return [{ ...unsimulatedOption(name), highestNumber }];
    const addition = additions[name] ?? '';
    const [purpose, refuse] = typeof addition === 'string' ? [addition] : addition;
    const description = option.isIgnored ? `${purpose} The simulator only stores this setting.` : purpose;
    return [{ ...option, name, description, refuse }];
  });
}
