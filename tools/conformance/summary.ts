/**
 * Formats statistics on how many scenarios, steps and output lines of the recordings of real programs the simulator
 * reproduces.
 */
import type { ScenarioResult, StepResult } from './result.ts';

type Families = Readonly<Record<string, readonly ScenarioResult[]>>;

/**
 * The group of scenarios that grow and shrink ZFS pools. It is reported separately, because in all of them the
 * simulator must refuse exactly what ZFS refuses.
 */
const EXPANSION_GROUP = 'expansion';

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

function formatRatio(part: number, all: number): string {
  return `${part}/${all} (${all === 0 ? '-' : ((100 * part) / all).toFixed(1)} %)`;
}

function groupLine(name: string, scenarios: readonly ScenarioResult[]): string {
  const steps = scenarios.flatMap((scenario) => scenario.steps);
  const outputs = steps.flatMap(({ output }) => output ?? []);
  const count = (predicate: (step: StepResult) => boolean) =>
    formatRatio(steps.filter(predicate).length, steps.length);
  const passed = scenarios.filter((scenario) => scenario.steps.every((step) => step.isEqual)).length;
  const lines = formatRatio(
    sum(outputs.map((output) => output.equalLines)),
    sum(outputs.map((output) => output.lines)),
  );
  return (
    `  ${name}: scenarios ${formatRatio(passed, scenarios.length)}, steps ${count((step) => step.isEqual)}, lines ${lines}, ` +
    `exit and message ${count((step) => step.output?.isMessageEqual ?? false)}\n`
  );
}

/**
 * Formats one summary line for the expansion group and one for the rest, or one per group if there is no expansion
 * group.
 */
export function renderGroups(families: Families): string {
  const all = Object.values(families)
    .flat()
    .filter(({ group }) => group !== undefined);
  if (all.length === 0) return '';
  const expansionScenarios = all.filter(({ group }) => group === EXPANSION_GROUP);
  if (expansionScenarios.length === 0) return renderEachGroup(families);
  const others = all.filter(({ group }) => group !== EXPANSION_GROUP);
  return groupLine(EXPANSION_GROUP, expansionScenarios) + groupLine('all others', others);
}

/** The name under which a command line is counted: `zpool status`, `zfs list`, or the first word of other commands. */
function commandName(command: string): string {
  return /^(?:(?:zpool|zfs) [^\s;]+|\S+)/.exec(command)?.[0] ?? '';
}

/** Formats one summary line per scenario group. */
function renderEachGroup(families: Families): string {
  const all = Object.values(families).flat();
  const names = [...new Set(all.flatMap(({ group }) => group ?? []))].sort();
  return names
    .map((name) =>
      groupLine(
        name,
        all.filter(({ group }) => group === name),
      ),
    )
    .join('');
}

/** Formats the number of differing steps per command, highest first, followed by the summary of each group. */
export function renderByCommand(families: Families): string {
  const counts = new Map<string, { steps: number; differing: number }>();
  const outputs = Object.values(families)
    .flatMap((scenarios) => scenarios.flatMap(({ steps }) => steps))
    .filter(({ output }) => output !== undefined);
  for (const { command, isEqual } of outputs) {
    const name = commandName(command);
    const { steps, differing } = counts.get(name) ?? { steps: 0, differing: 0 };
    counts.set(name, { steps: steps + 1, differing: differing + (isEqual ? 0 : 1) });
  }
  const lines = [...counts]
    .filter(([, { differing }]) => differing > 0)
    .sort(([, a], [, b]) => b.differing - a.differing)
    .map(
      ([name, { steps, differing }]) =>
        `${String(differing).padStart(6)} of ${String(steps).padEnd(5)} ${name}\n`,
    );
  return lines.join('') + renderEachGroup(families);
}
