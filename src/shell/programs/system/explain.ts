/**
 * `explain`: prints the effects of the last fault, step by step. It exists only in the simulator, not in Proxmox VE.
 */

import { guestLabel, guestName, outagesOf } from '#simulator/story/outages.ts';
import { type Story, storiesOf, storyOfGuest } from '#simulator/story/stories.ts';
import { syncProgram } from '../../sync-program.ts';
import { typedLine } from '../../typed-line.ts';
import type { Process, Program } from '../../types.ts';
import { type HaError, haErrorsOf } from './explain-ha-errors.ts';
import { explainTexts, StoryFormatter } from './explain-text.ts';
import { wholeWords } from './whole-words.ts';

/** Resolves a VMID or guest name to a VMID. */
function guestOf({ ctx: { world } }: Process, word: string, errors: readonly HaError[]): string | undefined {
  const known = [...Object.keys(world.guests.answering), ...errors.map(({ vmid }) => vmid)];
  return known.find((vmid) => vmid === word || guestName(world, vmid) === word);
}

/**
 * Returns the part of a story (a fault and its effects) that concerns a guest. If the guest was merely unreachable,
 * no step mentions it, so the whole story is returned.
 */
function partOf({ ctx }: Process, story: Story, vmid: string): Story | undefined {
  const hadOutage = outagesOf(ctx.world, story).some((outage) => outage.vmid === vmid);
  return storyOfGuest(story, vmid) ?? (hadOutage ? story : undefined);
}

/** The lowest VMID. Smaller numbers select a fault, counting back from the latest. */
const FIRST_VMID = 100;

function runExplain(process: Process): number {
  const text = explainTexts[process.session.readerLang];
  if (process.ctx.world.shell.isExam) {
    process.err(`explain: ${text.inExam}\n`);
    return 1;
  }
  const formatter = new StoryFormatter(process);
  const stories = storiesOf(process.ctx.world, typedLine);
  const [word = '1'] = process.args;
  const haErrors = haErrorsOf(process.ctx.world);
  /** Prints the stories and then the HA errors, or `otherwise` if there are neither. */
  const print = (parts: readonly string[], errors: readonly HaError[], otherwise: string) => {
    const all = errors.length > 0 ? [...parts, formatter.haErrors(errors)] : parts;
    process.out(all.length > 0 ? all.join('\n') : `${otherwise}\n`);
    return 0;
  };
  const printStories = (...selected: readonly Story[]) => {
    const isLatest = selected.at(-1) === stories.at(-1);
    const parts = selected.map((story) => formatter.story(story));
    return print(parts, isLatest ? haErrors : [], text.nothing);
  };
  if (word === '--all') return printStories(...stories);
  if (/^\d{1,2}$/.test(word) && Number(word) > 0 && Number(word) < FIRST_VMID) {
    const story = stories.at(-Number(word));
    if (story !== undefined || stories.length === 0) return printStories(...(story ? [story] : []));
    process.err(`explain: ${text.noSuch(stories.length)}\n`);
    return 1;
  }
  const vmid = guestOf(process, word, haErrors);
  if (vmid === undefined) {
    process.err(`${text.unknown(word)}\n`);
    return 1;
  }
  const own = stories.map((story) => partOf(process, story, vmid)).findLast((story) => story !== undefined);
  const ownErrors = haErrors.filter((error) => error.vmid === vmid);
  return print(
    own ? [formatter.story(own, vmid)] : [],
    ownErrors,
    text.neverAway(guestLabel(process.ctx.world, vmid)),
  );
}

export const explain: Program = {
  name: 'explain',
  summary: { de: 'den letzten Ausfall erklären', en: 'explain the last failure' },
  run: (process) => syncProgram(() => runExplain(process)),
  complete: ({ ctx }) => wholeWords(['--all', ...Object.keys(ctx.world.guests.answering)]),
};
