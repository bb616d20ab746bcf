/** Answers a guide's questions as someone who knows the simulated cluster would. */
import { resourcesOf } from '#simulator/ha/live/resources.ts';
import { parseCorosyncConfig } from '#simulator/quorum/config.ts';
import { CONFIG_PATH } from '#simulator/quorum/config-check.ts';
import type { CorosyncConfig } from '#simulator/quorum/config-types.ts';
import { corosyncConfig } from '#simulator/quorum/views.ts';
import type { World } from '../exercise/exercise.ts';
import { isQuorate } from '../exercise/facts/cluster.ts';
import { nodesOf } from '../exercise/facts/since-start.ts';
import { type Answers, factsDecidedBy, type Question } from './questions.ts';

/** A node that is off may have an older one. If a node's file is broken, its Corosync may still run with the last. */
function newestConfig(world: World): CorosyncConfig | undefined {
  return nodesOf(world)
    .flatMap((node) => {
      const result = parseCorosyncConfig(world.os[node]?.files[CONFIG_PATH]?.content ?? '');
      return result.ok ? result.config : (corosyncConfig(world, node) ?? []);
    })
    .toSorted((a, b) => b.configVersion - a.configVersion)[0];
}

function releaseOf(world: World): string {
  const [node = ''] = nodesOf(world);
  const [major = 0, minor = 0] = (world.os[node]?.packages['pve-manager'] ?? '').split('.').map(Number);
  if (major < 9) return '8';
  return major === 9 && minor < 2 ? '9.0' : '9.2';
}

function answersAbout(world: World): Answers {
  const config = newestConfig(world);
  const nodes = nodesOf(world);
  return {
    release: releaseOf(world),
    size: String(Math.min(config?.nodes.length ?? 1, 3)),
    qdevice: config?.device ? 'yes' : 'no',
    ceph: Object.keys(world.ceph).length > 0 ? 'yes' : 'no',
    quorum: nodes.some((node) => isQuorate(world, node)) ? 'yes' : 'no',
    ha: nodes.some((node) => resourcesOf(world, node).length > 0) ? 'yes' : 'no',
  };
}

/** @throws RangeError when no option has exactly the facts that hold. */
export function answerFor(question: Question, holds: (fact: string) => boolean): string {
  const truths = factsDecidedBy(question).filter(holds);
  const option = question.options.find(
    ({ facts = [] }) => facts.every(holds) && truths.every((fact) => facts.includes(fact)),
  );
  if (!option) throw new RangeError(`No answer to '${question.id}' fits what holds: [${truths}].`);
  return option.id;
}

/** Reads the answer from the cluster if it can, and otherwise from the facts that are `given`. */
export const trueAnswer = (question: Question, world: World, given: readonly string[]): string =>
  answersAbout(world)[question.id] ?? answerFor(question, (fact) => given.includes(fact));
