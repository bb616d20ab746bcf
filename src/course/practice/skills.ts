/** Tracks the learner's level and next review for each skill, that is, each type (family) of picture question. */
import { isDueToday, withPossibleDue } from '../cards/due.ts';
import { parseCardHistory } from '../cards/saved-cards.ts';
import { withGrade } from '../cards/schedule.ts';
import { readEntry, type SavedProgress, withEntry } from '../progress/saved-progress.ts';
import { isCount } from '../progress/sections.ts';
import { CASE_LEVELS, type FamilyId } from '../quiz/pictures/family.ts';

const STEPS_PER_LEVEL = 3;
const STEP_MAX = CASE_LEVELS.length * STEPS_PER_LEVEL - 1;
/** A correct answer is one step up, so the level settles where four answers in five are correct. */
const STEPS_DOWN = 4;

function readSkill(record: SavedProgress, family: FamilyId) {
  const stored = readEntry(record, 'practice', `skill/${family}`);
  const step = isCount(stored?.step) ? Math.min(stored.step, STEP_MAX) : 0;
  return { history: parseCardHistory(stored), step };
}

export const levelOf = (record: SavedProgress, family: FamilyId): number =>
  1 + Math.floor(readSkill(record, family).step / STEPS_PER_LEVEL);

/** A skill that was never practised is due. */
export function isSkillDue(record: SavedProgress, family: FamilyId, nowMs: number): boolean {
  const { history } = readSkill(record, family);
  return !history || isDueToday(withPossibleDue(history, nowMs).due, nowMs);
}

export function withSkillResult(
  record: SavedProgress,
  family: FamilyId,
  isRight: boolean,
  nowMs: number,
): SavedProgress {
  const { history, step } = readSkill(record, family);
  const skill = {
    // The grades of the flash card scheduler: 3 is Good, and 1 is Again.
    ...withGrade(history, isRight ? 3 : 1, nowMs),
    step: isRight ? Math.min(step + 1, STEP_MAX) : Math.max(step - STEPS_DOWN, 0),
  };
  return withEntry(record, 'practice', `skill/${family}`, skill, nowMs);
}
