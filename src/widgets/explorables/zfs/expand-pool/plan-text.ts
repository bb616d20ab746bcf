/** The planner's verdict, steps and obstacles in the reader's language. */
import type { Change } from '#course/models/expand-pool/change.ts';
import { poolSurvival } from '#course/models/expand-pool/failure.ts';
import type { TargetProblem } from '#course/models/expand-pool/plan.ts';
import { disksToBuy, needsUpgrade, sizeNotes } from '#course/models/expand-pool/plan-outcome.ts';
import { isLarger } from '#simulator/zfs/planner/disk-choice.ts';
import { hasParity } from '#simulator/zfs/planner/goal.ts';
import type { Obstacle, PlanAnswer, PlanStep, ReachedVdev } from '#simulator/zfs/planner/task.ts';
import { decimalText, type Lang } from '../../../authoring.ts';
import { refusalText } from '../capacity-calculator/refusal-text.ts';
import { sizeText } from '../pool-setup/size-notation.ts';
import { extraTexts } from './extra-texts.ts';
import { limitValues } from './pool-notes.ts';
import { buyText } from './pool-text.ts';
import { toolTexts } from './texts.ts';
import type { Feedback } from './tool.ts';

function problemText(lang: Lang, problem: TargetProblem): string {
  if (problem.rule === 'request.usage') return extraTexts(lang)(problem.rule, limitValues(problem.limit));
  const isOwn = problem.rule === 'request.no-data' || problem.rule === 'request.no-special';
  return isOwn ? extraTexts(lang)(problem.rule) : refusalText(lang, problem);
}

function verdictText(lang: Lang, answer: PlanAnswer): string {
  const text = extraTexts(lang);
  if (answer.ok)
    return answer.steps.length === 0 ? text('same') : text.plural('happened.steps', answer.steps.length);
  if (needsUpgrade(answer)) return text('needsUpgrade');
  return text(answer.isProven && disksToBuy(answer).length === 0 ? 'noWay' : 'notFound');
}

export function stepText(lang: Lang, { kind, purpose }: PlanStep): string {
  const text = extraTexts(lang);
  if (kind === 'add' && purpose !== 'data') return text(`step.add.${purpose}`);
  if (kind === 'remove' && purpose !== 'data')
    return text(purpose === 'special' ? 'step.remove.special' : 'step.remove.other');
  return text(`step.${kind}`);
}

function obstacleText(lang: Lang, obstacle: Obstacle): string {
  const text = extraTexts(lang);
  const size = 'sizeBytes' in obstacle ? sizeText(lang, obstacle.sizeBytes) : '';
  const vdev = 'vdev' in obstacle ? obstacle.vdev : '';
  switch (obstacle.rule) {
    case 'plan.needs-version':
      return text('obstacle.needs-version', { version: obstacle.version });
    case 'plan.parity-stays':
      return text(`obstacle.parity-stays.${obstacle.because}`, { vdev });
    case 'plan.vdev-stays':
      return obstacle.purpose === 'special' && obstacle.refusal.rule === 'remove.raidz-present'
        ? text('obstacle.special-stays', { vdev })
        : text('obstacle.vdev-stays', { vdev, reason: refusalText(lang, obstacle.refusal) });
    case 'plan.removal-and-parity':
      return text('obstacle.removal-and-parity', { vdev });
    case 'plan.disks-missing':
      return text.plural('obstacle.disks-missing', obstacle.missing, { missing: obstacle.missing, size });
    case 'plan.smaller-disks':
      return text('obstacle.smaller-disks', { vdev, size });
    case 'plan.no-space':
      return text('obstacle.no-space');
    case 'plan.needs-free-disk':
      return text('obstacle.needs-free-disk', { size });
    case 'plan.exhausted':
      return text('obstacle.exhausted');
    case 'plan.too-large':
      return text('obstacle.too-large');
  }
}

/** Says where a plan's result differs from what the target suggests. */
export function noteTexts(lang: Lang, vdevs: readonly ReachedVdev[]): string[] {
  const text = extraTexts(lang);
  return sizeNotes(vdevs).flatMap((note) => {
    const values = {
      vdev: note.vdev,
      size: decimalText(note.sizeBytes, lang),
      wanted: decimalText(note.wantedBytes, lang),
      unused: decimalText(note.unusedBytes, lang),
      disks: new Intl.ListFormat(lang === 'en' ? 'en-GB' : lang).format(note.largerDisks),
    };
    return [
      ...(isLarger(note.sizeBytes, note.wantedBytes) ? [text('note.larger', values)] : []),
      ...(note.unusedBytes > 0 ? [text('note.unused', values)] : []),
    ];
  });
}

export function planFeedback(lang: Lang, change: Change | TargetProblem): Feedback {
  if ('rule' in change) return { tone: 'degraded', title: '', body: problemText(lang, change) };
  const { plan, bought, attempts } = change;
  const result = attempts.at(-1)?.result;
  // The planner does not know that an earlier change has removed a vdev.
  if (!plan || result?.ok === false) {
    const body = result?.ok === false ? toolTexts(lang)(`rule.${result.rule}`) : '';
    return { tone: 'failed', title: extraTexts(lang)('noWay'), body };
  }
  const { answer } = plan;
  const title = verdictText(lang, answer);
  if (answer.ok) return { title, body: bought.length > 0 ? `${buyText(lang, bought)}.` : '' };
  const { facts } = change.next.setup;
  const isInDoubt = (obstacle: Obstacle): boolean =>
    obstacle.rule === 'plan.vdev-stays' &&
    obstacle.refusal.rule === 'remove.ashift-differs' &&
    facts?.ashift === 'assumed';
  if (answer.obstacles.some(isInDoubt))
    return { tone: 'degraded', title: toolTexts(lang)('doubt'), body: toolTexts(lang)('doubt.ashift') };
  const { start } = plan.task;
  const isExposed = start.some(hasParity) && poolSurvival(start).guaranteed === 0;
  const sentences = answer.obstacles
    // Buying disks does not help against a layout that cannot be changed.
    .filter(({ rule }) => rule !== 'plan.disks-missing' || disksToBuy(answer).length > 0)
    .map((obstacle) => obstacleText(lang, obstacle));
  const body = [...sentences, ...(isExposed ? [toolTexts(lang)('result.stopgap')] : [])].join(' ');
  return { tone: answer.isProven && !needsUpgrade(answer) ? 'failed' : 'degraded', title, body };
}
