/** Formats a scene's notice (an error or status message) in the reader's language. */
import { RUN_LIMITS, type RunLimit } from '#course/run/limits.ts';
import { clockText } from '#i18n/duration.ts';
import type { Texts } from '#i18n/texts.ts';
import type { DamagedLink, Notice } from './notice.ts';
import type { SceneText } from './texts.ts';

/** Returns the message for a notice, or '' if there is no notice. */
export function noticeText(text: Texts<SceneText>, notice: Notice | undefined): string {
  switch (notice?.code) {
    case undefined:
      return '';
    case 'damaged':
      if (isLimitProblem(notice.problem))
        return `${limitText(text, notice.problem, notice.detail)} ${text('startsAfresh')}`;
      return text(damagedLinkTextKey(notice.problem), { detail: notice.detail ?? '' });
    case 'partial':
      return text(`partial.${notice.reason}`, {
        time: clockText(notice.playedMs),
        limit: groupThousands(RUN_LIMITS.field),
        detail: notice.reason === 'error' ? notice.detail : '',
      });
    case 'setup-failed':
      return text('setupFailed', { detail: notice.detail });
    case 'cancelled':
      return text('cancelled');
    case 'changed':
      return text('changed');
    case 'idle':
      return text('idle');
    case 'crashed':
      return text('crashed', { detail: notice.detail });
    case 'not-loaded':
      return text('notLoaded', { detail: notice.detail });
    case 'nothing-happened':
      return text('nothingHappened', { hours: notice.hours });
  }
}

export const isLimitProblem = (problem: DamagedLink): problem is `limit-${RunLimit}` =>
  problem.startsWith('limit-');

/** Separates thousands with narrow spaces, which suits both German and English. */
const groupThousands = (limit: number | string) => String(limit).replace(/\B(?=(\d{3})+$)/g, '\u202f');

export function limitText(text: Texts<SceneText>, problem: `limit-${RunLimit}`, limit = ''): string {
  return text(problem, { limit: groupThousands(limit) });
}

function damagedLinkTextKey(problem: DamagedLink): SceneText {
  switch (problem) {
    case 'newer-format':
      return 'damagedNewer';
    case 'other-scene':
      return 'damagedOther';
    case 'bad-start':
    case 'settings':
    case 'bench-version':
    case 'bench-disks':
    case 'bench-lines':
      return `damaged.${problem}`;
    default:
      return 'damaged';
  }
}
