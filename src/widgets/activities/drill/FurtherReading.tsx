/** Links to the lesson and the how-to guide for an incident's cause. */
import { Fragment } from 'preact';
import type { Incident } from '#course/drill/incident.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { drillTexts } from './texts.ts';

/** The URL and label of each lesson and how-to guide, by id. */
export type LessonLinks = Readonly<Record<string, { readonly href: string; readonly label: string }>>;

export interface CaseProps {
  readonly incident: Incident;
  readonly lessons: LessonLinks;
}

export function FurtherReading({ incident, lessons }: CaseProps) {
  const lang = useLang();
  const links = incident.reading.flatMap((id) => lessons[id] ?? []);
  if (links.length === 0) return null;
  return (
    <p>
      {drillTexts(lang)('reread')}:{' '}
      {links.map(({ href, label }, index) => (
        <Fragment key={href}>
          {index > 0 ? ' · ' : ''}
          <a href={href}>{label}</a>
        </Fragment>
      ))}
    </p>
  );
}
