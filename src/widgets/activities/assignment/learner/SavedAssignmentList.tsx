/** The assignments that this browser has opened, newest first. */
import type { ComponentChildren } from 'preact';
import { savedAssignment } from '#course/assignment/saved.ts';
import { savedAssignmentIds } from '#course/assignment/saved-ids.ts';
import { useLang } from '../../../ui/frame/lang.ts';
import { assignmentTexts, timeText } from '../texts.ts';
import { RemoveButton } from './RemoveButton.tsx';
import { type AssignmentContext, doneText, taskRows } from './task-rows.ts';

interface Props extends Pick<AssignmentContext, 'syllabus' | 'record'> {
  readonly isLoaded: boolean;
  readonly onOpen: (id: string) => void;
  readonly onRemove: (id: string) => void;
  readonly children: ComponentChildren;
}

function Row({ syllabus, record, id, onOpen, onRemove }: Props & { readonly id: string }) {
  const lang = useLang();
  const assignment = savedAssignment(record, id);
  if (!assignment) {
    const text = assignmentTexts(lang);
    return (
      <li>
        <p>{text('unreadable')}</p>
        <RemoveButton title={id} onRemove={() => onRemove(id)} />
      </li>
    );
  }
  const rows = taskRows({ lang, syllabus, record, id, assignment });
  return (
    <li>
      <div>
        <button type="button" class="button-link" onClick={() => onOpen(id)}>
          {assignment.title}
        </button>
        <p class="assignment-facts">{`${timeText(assignment.createdAt, lang)} · ${doneText(lang, rows)}`}</p>
      </div>
    </li>
  );
}

export function SavedAssignmentList(props: Props) {
  const { record, isLoaded, children } = props;
  const text = assignmentTexts(useLang());
  const ids = savedAssignmentIds(record).toReversed();
  return (
    <>
      <h2 tabIndex={-1}>{text('kept')}</h2>
      {ids.length > 0 && (
        <ul class="plain-list assignment-rows">
          {ids.map((id) => (
            <Row key={id} {...props} id={id} />
          ))}
        </ul>
      )}
      <p>{text(isLoaded && ids.length === 0 ? 'noneKept' : 'howToOpen')}</p>
      {children}
    </>
  );
}
