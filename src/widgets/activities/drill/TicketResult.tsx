/**
 * The result of a closed troubleshooting ticket: the help used, the cost (time, downtime and lost data), any harm
 * done, and the remaining problems. The verdict stands above it, so everything here is worded as a fact.
 */
import { HELP_KINDS, helpVerdict } from '#course/progress/help.ts';
import { spanText } from '#i18n/duration.ts';
import type { Lang } from '#i18n/language.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { Figures } from '../../ui/readouts/Figures.tsx';
import { InlineMarkdown, Paragraph } from '../../ui/text/InlineMarkdown.tsx';
import { costTexts } from './costs.ts';
import { drillTexts } from './texts.ts';
import type { ClosedTicket } from './ticket-work.ts';

interface Props {
  readonly closing: ClosedTicket;
}

function helpText({ help }: ClosedTicket, lang: Lang): string | undefined {
  const text = drillTexts(lang);
  const verdict = helpVerdict(help);
  if (verdict !== 'helped') return verdict === 'unaided' ? text('unaided') : undefined;
  const taken = HELP_KINDS.flatMap((kind) => (help[kind] ? text(`help.${kind}`, { count: help[kind] }) : []));
  return text('helped', { help: taken.join(', ') });
}

function Costs({ closing: { debrief } }: Props) {
  const lang = useLang();
  const text = drillTexts(lang);
  const costs = costTexts(debrief, lang);
  const figures = (['elapsed', 'downtime', 'lost'] as const).map(
    (name) => [text(name), costs[name]] as const,
  );
  return <Figures class="drill-figures" figures={figures} />;
}

export function Warnings({ title, items }: { readonly title: string; readonly items: readonly string[] }) {
  if (items.length === 0) return null;
  return (
    <>
      <h3>{title}</h3>
      <ul class="drill-harms">
        {items.map((item) => (
          <li key={item} class="guide-warning">
            <InlineMarkdown text={item} />
          </li>
        ))}
      </ul>
    </>
  );
}

export function TicketResult({ closing }: Props) {
  const lang = useLang();
  const text = drillTexts(lang);
  const { result, harms, remains, dataErrors, downBefore } = closing.debrief;
  const help = helpText(closing, lang);
  const notes = [
    ...downBefore.map(({ vmid, ms }) => text('downBefore', { vmid, span: spanText(ms, lang) })),
    ...(harms.length === 0 && result !== 'solved' ? [text('noHarm')] : []),
    ...(harms.length === 0 && closing.help.undos ? [text('undone')] : []),
    ...dataErrors.map((errors) => text('dataErrors', errors)),
  ];
  const sentences = (found: readonly { readonly text: string }[]) => found.map((one) => `${one.text}.`);
  return (
    <>
      <Costs closing={closing} />
      {notes.length > 0 && <Paragraph class="guide-note" text={notes.join(' ')} />}
      {help && <p class="drill-help guide-note">{help}</p>}
      <Warnings title={text('harm')} items={sentences(harms)} />
      <Warnings title={text('remains')} items={sentences(remains)} />
    </>
  );
}
