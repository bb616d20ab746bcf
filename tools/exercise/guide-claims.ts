/** Tests what a guide claims, each time on a copy of the cluster: its verdicts, and that a failover works after "Verify". */
import { problemOf } from '#course/exercise/problem.ts';
import type { Guide } from '#course/how-to/guide.ts';
import type { Observer } from '#course/how-to/reader.ts';
import type { Variant } from '#course/how-to/schema.ts';
import { type Goals, parseScript, play, type Stage } from '#course/how-to/stage.ts';
import { runFrom } from '#course/judge/baseline.ts';

const FAILOVER_MS = 360_000;

/** Returns why the goals do not hold within `waitMs` of the script's end. Undefined if they do. */
function tryOnCopy(
  stage: Stage,
  script: string | undefined,
  goals: Goals,
  waitMs: number,
): string | undefined {
  const world = stage.simulation.snapshot();
  if (!world) return 'A command is still running.';
  const copy = { ...stage, simulation: runFrom(world) };
  try {
    play(copy, parseScript(copy, script, goals));
    play(copy, [], goals, waitMs);
    return undefined;
  } catch (error) {
    return problemOf(error, []).message;
  }
}

/** Cuts the power of each node that has started HA guests, and expects them to run again. */
function failoverProblems(stage: Stage, status: string): readonly string[] {
  const guests = [...status.matchAll(/^service (\S+) \((\S+), started\)/gm)];
  return [...Map.groupBy(guests, ([, , node]) => node)].flatMap(([node, own]) => {
    const goals = own.map(([, guest = ''], at) => ({ id: `runs-${at}`, 'guest-in-service': guest }));
    const problem = tryOnCopy(stage, `@ fault power-off ${node}\n@ advance 3m`, goals, FAILOVER_MS - 180_000);
    return problem ? `"Verify" passes, but a failure of ${node} ends badly. ${problem}` : [];
  });
}

/** What HA reports at this moment, whether or not the page has asked. */
function haStatus(stage: Stage): string {
  const { world } = stage.simulation;
  const [node] = Object.keys(world.os).filter(
    (name) =>
      world.hardware.hosts[name]?.power === 'on' && world.os[name]?.files['/etc/corosync/corosync.conf'],
  );
  const copy = { ...stage, simulation: runFrom(stage.simulation.snapshot() ?? world) };
  return play(copy, parseScript(copy, `? ${node}# ha-manager status`))
    .map(({ text }) => text)
    .join('');
}

/** Adds each false claim to `problems`. Without a variant, the answers are wrong, and so may the verdicts be. */
export function claimChecker(problems: string[], guide: Guide, variant?: Variant): Observer {
  /** A reader who repeats the guide for another guest gets its verdict again. */
  const checked = new Set<string>();
  const atEnd: (() => void)[] = [];
  return {
    onVerified: (stage) => problems.push(...failoverProblems(stage, haStatus(stage))),
    onInstruction(page, instruction, stage) {
      if (page !== guide || !variant) return;
      if (instruction.kind === 'verify') for (const check of atEnd.splice(0)) check();
      const id = 'verdict' in instruction && instruction.verdict;
      const claim = id && (variant.verdicts?.[id] ?? guide.guide.verdicts?.[id]);
      if (!claim || checked.has(id)) return;
      checked.add(id);
      const check = (): void => {
        const problem = tryOnCopy(stage, claim.script, claim.goals, 0);
        if (problem) problems.push(`The verdict '${id}' is wrong. ${problem}`);
      };
      if (claim.isAtEnd) atEnd.push(check);
      else check();
    },
  };
}
