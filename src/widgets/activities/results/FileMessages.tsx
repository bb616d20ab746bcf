/** Lists each dropped file that is missing from the results table, with its name and the reason. */
import { HAND_INS_MAX, type Inbox, type RejectedFile } from '#course/assignment/inbox.ts';
import { plainText } from '#course/assignment/plain-text.ts';
import type { Lang } from '#i18n/language.ts';
import { StatusIcon } from '../../ui/drawings/StatusIcon.tsx';
import { fileProblemText } from '../../ui/files/texts.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { useScrollStop } from '../../ui/frame/useScrollStop.ts';
import { resultsTexts } from './texts.ts';

interface Props {
  readonly inbox: Inbox;
  readonly shownId: string | undefined;
}

function causeText(lang: Lang, refusal: RejectedFile): string {
  const text = resultsTexts(lang);
  if (refusal.kind === 'refused') return plainText(fileProblemText(lang, refusal.expected, refusal.cause));
  return refusal.kind === 'duplicate'
    ? text('file.duplicate', { file: plainText(refusal.of) })
    : text('file.too-many', { count: HAND_INS_MAX.toLocaleString(lang) });
}

export function FileMessages({ inbox, shownId }: Props) {
  const lang = useLang();
  const text = resultsTexts(lang);
  const { ref, tabIndex } = useScrollStop<HTMLElement>();
  const shown = shownId === undefined ? undefined : inbox.assignments.get(shownId)?.assignment;
  const refused = inbox.refusals.map((refusal) => ({
    fileName: refusal.fileName,
    tone: refusal.kind === 'duplicate' ? ('unknown' as const) : ('failed' as const),
    cause: causeText(lang, refusal),
  }));
  const forOtherAssignments = inbox.handIns
    .filter(({ assignment }) => assignment.id !== shownId)
    .map(({ fileName, assignment: { id, title } }) => {
      const other = title === shown?.title ? 'file.other-version' : 'file.other-missing';
      const missing = shown ? other : 'file.waiting';
      const cause = text(inbox.assignments.has(id) ? 'file.other' : missing, { title: plainText(title) });
      return { fileName, tone: 'degraded' as const, cause };
    });
  const messages = [...refused, ...forOtherAssignments];
  if (messages.length === 0) return null;
  return (
    <section class="results-messages" aria-label={text('files.messages')} ref={ref} tabIndex={tabIndex}>
      <ul class="plain-list">
        {messages.map(({ fileName, tone, cause }, index) => (
          <li key={index}>
            <StatusIcon tone={tone} /> <bdi>{plainText(fileName)}</bdi>: {cause}
          </li>
        ))}
      </ul>
    </section>
  );
}
