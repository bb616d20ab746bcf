/** What the tests of samples share: a sample's record, and the comparison with what it must keep. */
import { expect } from 'vitest';
import { parseProgress } from '#course/progress/format.ts';
import { withSuccessors } from '#course/progress/merged-lessons.ts';
import { migrate } from '#course/progress/migrate.ts';
import { EMPTY_PROGRESS } from '#course/progress/saved-progress.ts';
import { withSummary } from '#course/progress/summary.ts';
import type { ShellWorld } from '#shell/types.ts';
import { recordSuccessors } from '#site/course/merged-lessons.ts';
import { listedHosts, type Sample } from '../../released/samples.ts';
import { openShell } from '../support/shell.ts';

/** The record that a page has after it has read the sample's storage, file or SCORM summary. */
export function recordOf({ local = {}, file, suspendData }: Sample) {
  const text = file?.of === 'record' ? file.text : local['quorate.record /'];
  const stored = text ? parseProgress(text).record : migrate(local).record;
  return withSuccessors(suspendData ? withSummary(EMPTY_PROGRESS, suspendData) : stored, recordSuccessors());
}

/** A text as its page shows it, without the marks for code and emphasis. */
export const withoutMarkup = (text: string) => text.replace(/`|\*\*/g, '');

/** Compares as the browser test does with a page's text. */
export function expectTexts(shown: string, { expected: { kept } }: Sample): void {
  const text = shown.replace(/[^\S\n]+/g, ' ');
  for (const part of kept.says ?? []) expect(text).toContain(part);
  for (const pattern of kept.matches ?? []) expect(text).toMatch(new RegExp(pattern, 'i'));
}

/** Types the sample's read-only lines into a scene or a simulation, and returns what they print. */
export function answersOf(run, { asks = {} }: Sample): string {
  const { type } = openShell(run);
  return Object.entries(asks)
    .map(([host, line]) => type(host, line, 5000).text)
    .join('');
}

function brokenParts({ hardware }: ShellWorld): string[] {
  return Object.values(hardware.hosts).flatMap(({ name, power, disks, nics }) => [
    ...(power === 'off' ? [name] : []),
    ...disks.filter(({ isPulled }) => isPulled).map(({ device }) => `${name} ${device}`),
    ...nics
      .filter(({ cable }) => cable === 'unplugged')
      .map(({ network }) => `${name} ${hardware.networks[network]?.label}`),
  ]);
}

/** Checks a replayed scene's terminals, hosts and faults, and what it answers to the sample's lines. */
export function expectCluster(scene, sample: Sample): void {
  const { hosts, typed = {}, broken } = sample.expected.kept;
  const { world } = scene;
  const outputOn = (host: string) =>
    world.output.flatMap(({ session, text }) => (session === host ? text : [])).join('');
  for (const [host, lines] of Object.entries(typed))
    for (const line of lines) expect(outputOn(host)).toContain(line);
  if (hosts) expect(listedHosts(Object.keys(world.hardware.hosts), sample)).toEqual(hosts);
  if (broken) expect(brokenParts(world).sort()).toEqual(broken.toSorted());
  expectTexts(sample.asks ? answersOf(scene, sample) : Object.keys(typed).map(outputOn).join(), sample);
}
