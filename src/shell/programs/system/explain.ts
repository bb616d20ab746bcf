/**
 * `explain`: prints the effects of the last fault, step by step. It exists only in the simulator, not in Proxmox VE.
 */

import { guestLabel, guestName, outagesOf } from '../../../simulator/story/outages.ts';
import { type Story, storiesOf, storyOfGuest } from '../../../simulator/story/stories.ts';
import { immediate } from '../../immediate.ts';
import { typedLine } from '../../typed-line.ts';
import type { Process, Program } from '../../types.ts';
import { explainTexts, Teller } from './explain-text.ts';
import { wholeWords } from './whole-words.ts';

/** Resolves a VMID or guest name to a VMID. */
function guestOf({ ctx: { world } }: Process, word: string): string | undefined {
  const known = Object.keys(world.guests.answering);
  return known.find((vmid) => vmid === word || guestName(world, vmid) === word);
}

/**
 * The part of a story that concerns a guest. If the guest was merely unreachable, no step mentions it, so the whole
 * story is returned.
 */
function partOf({ ctx }: Process, story: Story, vmid: string): Story | undefined {
  const wasAway = outagesOf(ctx.world, story).some((outage) => outage.vmid === vmid);
  return storyOfGuest(story, vmid) ?? (wasAway ? story : undefined);
}

/** The lowest VMID. Smaller numbers select a fault, counting back from the latest. */
const FIRST_VMID = 100;

function runExplain(process: Process): number {
  const text = explainTexts[process.session.readerLang];
  if (process.ctx.world.shell.isExam) {
    process.err(`explain: ${text.inExam}\n`);
    return 1;
  }
  const teller = new Teller(process);
  const stories = storiesOf(process.ctx.world, typedLine);
  const [word = '1'] = process.args;
  const tell = (...told: readonly Story[]) => {
    process.out(
      told.length === 0 ? `${text.nothing}\n` : told.map((story) => teller.story(story)).join('\n'),
    );
    return 0;
  };
  if (word === '--all') return tell(...stories);
  if (/^\d{1,2}$/.test(word) && Number(word) > 0 && Number(word) < FIRST_VMID) {
    const story = stories.at(-Number(word));
    if (story !== undefined || stories.length === 0) return tell(...(story ? [story] : []));
    process.err(`explain: ${text.noSuch(stories.length)}\n`);
    return 1;
  }
  const vmid = guestOf(process, word);
  if (vmid === undefined) {
    process.err(`${text.unknown(word)}\n`);
    return 1;
  }
  const own = stories.map((story) => partOf(process, story, vmid)).findLast((story) => story !== undefined);
  process.out(own ? teller.story(own, vmid) : `${text.neverAway(guestLabel(process.ctx.world, vmid))}\n`);
  return 0;
}

export const explain: Program = {
  name: 'explain',
  summary: { de: 'den letzten Ausfall erklären', en: 'explain the last failure' },
  run: (process) => immediate(() => runExplain(process)),
  complete: ({ ctx }) => wholeWords(['--all', ...Object.keys(ctx.world.guests.answering)]),
};
