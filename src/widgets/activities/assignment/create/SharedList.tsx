/** Lists the assignments that the trainer has shared, with buttons to share again, see results, reuse or delete. */
import { useState } from 'preact/hooks';
import type { Assignment } from '#course/assignment/assignment.ts';
import { Button, LinkButton } from '../../../ui/controls/Button.tsx';
import { Confirm } from '../../../ui/controls/Confirm.tsx';
import { fileProblemText } from '../../../ui/files/texts.ts';
import { useLang } from '../../../ui/frame/lang.ts';
import { resultsPath } from '../links.ts';
import { assignmentTexts, timeText, totalText } from '../texts.ts';
import type { SharedAssignment } from './shared-assignments.ts';
import { createAssignmentTexts } from './texts.ts';

interface Props {
  readonly shared: readonly SharedAssignment[];
  readonly onShow: (assignment: Assignment) => void;
  readonly onReuse: (assignment: Assignment) => void;
  readonly onDelete: (id: string) => void;
}

function Row({ id, read, onShow, onReuse, onDelete }: Omit<Props, 'shared'> & SharedAssignment) {
  const lang = useLang();
  const text = createAssignmentTexts(lang);
  const [isConfirming, setConfirming] = useState(false);
  const title = 'problem' in read ? text('unreadable') : read.title;
  return (
    <li>
      <div>
        <p class="assignment-name">{title}</p>
        <p class="assignment-facts">
          {'problem' in read
            ? fileProblemText(lang, 'assignment', read)
            : `${timeText(read.createdAt, lang)} · ${totalText(lang, read.tasks)}`}
        </p>
      </div>
      <fieldset class="button-row" aria-label={title}>
        {'problem' in read ? null : (
          <>
            <Button onClick={() => onShow(read)}>{text('linkAndFile')}</Button>
            <LinkButton href={resultsPath(lang, id)}>{text('results')}</LinkButton>
            <Button onClick={() => onReuse(read)}>{text('reuse')}</Button>
          </>
        )}
        <Button onClick={() => setConfirming(true)}>{text('delete')}</Button>
      </fieldset>
      {isConfirming && (
        <Confirm
          text={assignmentTexts(lang)}
          title={text('deleteTitle')}
          warning={text('deleteWarning', { title })}
          action={text('delete')}
          onAnswer={(isConfirmed) => (isConfirmed ? onDelete(id) : setConfirming(false))}
        />
      )}
    </li>
  );
}

export function SharedList({ shared, ...props }: Props) {
  const lang = useLang();
  if (shared.length === 0) return null;
  return (
    <section class="assignment-stack composer-shared" aria-labelledby="composer-shared">
      <h2 id="composer-shared">{createAssignmentTexts(lang)('shared')}</h2>
      <ul class="plain-list assignment-rows">
        {shared.map((one) => (
          <Row key={one.id} {...props} {...one} />
        ))}
      </ul>
    </section>
  );
}
