/** A learner who removes the broken thing never passes an exercise that was recorded with the preselected goal. */
import { describe, expect, it } from 'vitest';
import type { RecordedExercise } from '#course/make-exercise/record.ts';
import { bindStandalone, readStandaloneExercise } from '#course/make-exercise/standalone-exercise.ts';
import { DUAL_NODE } from '#course/start/presets.ts';
import { chosenOffers } from '#widgets/activities/make-exercise/GoalChoice.tsx';
import { grade, play } from '../assignment/grading.ts';
import { REPAIRS } from './repairs.ts';
import { check, fault, fileOf, MARK, record, sentences, type } from './trainer.ts';

const withHost = (line: string) => (/^(\w+#|@) /.test(line) ? line : `PMX1# ${line}`);

function actionsOf(line: string) {
  if (line.startsWith('@')) return [fault(line.replace('@ fault ', ''))];
  const [, host, command = ''] = /^(\w+)# (.*)$/.exec(withHost(line)) ?? [];
  return type(host, command, 30 + Number(/^sleep (\d+)/.exec(command)?.[1] ?? 0));
}

/** Plays each piece of work, waits for replication to run, and grades it as the trainer's results page does. */
async function resultsOf(file: string, works: readonly (readonly string[])[]) {
  const { start } = bindStandalone(readStandaloneExercise(file).file, 'en', {});
  const played = [];
  for (const lines of works)
    played.push(await play(start, [...lines.map(withHost), '@ advance 6m'].join('\n')));
  return grade({ kind: 'exercise', file }, ...played);
}

describe.each(Object.entries(REPAIRS))('%s', (_, repair) => {
  const { start = DUAL_NODE, solution, removals, others = [], negated } = repair;
  let recording: Promise<RecordedExercise> | undefined;
  const recorded = () => {
    recording ??= record(start, repair.fault.flatMap(actionsOf), MARK, solution.flatMap(actionsOf));
    return recording;
  };

  it('passes with a repair, and fails with a removal', async () => {
    const exercise = await recorded();
    const [offers = []] = chosenOffers(exercise, []);
    expect(sentences({ offers })).toEqual([expect.stringContaining(repair.goal)]);
    const file = fileOf(exercise, { goals: [offers.map((offer) => offer.check)] });
    expect(await check(file)).toEqual({ problems: [] });
    const repairs = [solution, ...others];
    const results = await resultsOf(file, [...repairs, ...removals]);
    expect(results.map(({ status }) => status)).toEqual([
      ...repairs.map(() => 'passed'),
      ...removals.map(() => 'not-passed'),
    ]);
  });

  if (negated)
    it('counts the removal as harm if it meets a negated goal', async () => {
      const [goal, harm] = negated;
      const [repaired, ...removed] = await resultsOf(fileOf(await recorded(), { goals: [[goal]] }), [
        solution,
        ...removals,
      ]);
      expect(repaired).toMatchObject({ status: 'passed' });
      for (const { result, harms } of removed)
        expect([result, harms?.map(({ id }) => id)]).toEqual(['harmed', expect.arrayContaining([harm])]);
    });
});

describe('two faults', () => {
  const faults = ['pvesr disable 100-0', 'ha-manager set ct:101 --state disabled'];
  const [enable, start] = ['pvesr enable 100-0', 'ha-manager set ct:101 --state started'];
  const recordRepair = (lines: readonly string[]) =>
    record(DUAL_NODE, faults.flatMap(actionsOf), MARK, lines.flatMap(actionsOf));

  it.each([
    [[enable, 'pvesr schedule-now 100-0', start]],
    [['cp /etc/pve/replication.cfg /root/copy', `${start}; ${enable}; pvesr schedule-now 100-0`]],
  ])('get one goal each when repaired with %j', async (lines) => {
    const [offers = []] = chosenOffers(await recordRepair(lines), []);
    expect(sentences({ offers })).toEqual([
      expect.stringContaining('CT 101'),
      expect.stringContaining('VM 100 is being replicated again'),
    ]);
  });

  it('have the deleted job named although its goal is missed', async () => {
    const exercise = await recordRepair([enable, 'pvesr schedule-now 100-0', start]);
    const goals = chosenOffers(exercise, []).map((offers) => offers.map((offer) => offer.check));
    const [deleted, halfDone] = await resultsOf(fileOf(exercise, { goals }), [
      ['pvesr delete 100-0 --force', start],
      [start],
    ]);
    expect(deleted).toMatchObject({ result: 'unsolved', harms: [{ id: 'job-removed' }] });
    expect(halfDone).toMatchObject({ result: 'unsolved', harms: [] });
  });
});
