/** The dialog that offers an assignment as a link and as a file. */
import { Download } from 'lucide-preact';
import { useMemo } from 'preact/hooks';
import { type Assignment, assignmentId, writeAssignment } from '#course/assignment/assignment.ts';
import { packFile } from '#course/files/packed.ts';
import { Button, LinkButton } from '../../../ui/controls/Button.tsx';
import { ShareLink } from '../../../ui/files/ShareLink.tsx';
import { Dialog } from '../../../ui/frame/Dialog.tsx';
import { fragmentTo } from '../../../ui/frame/fragment.ts';
import { useLang } from '../../../ui/frame/lang.ts';
import { pagePath } from '../../../ui/frame/page-path.ts';
import { publicAddress } from '../../../ui/frame/public-address.ts';
import { ASSIGNMENT_FRAGMENT_KEY, resultsPath } from '../links.ts';
import { assignmentTexts } from '../texts.ts';
import { saveAssignmentFile } from './shared-assignments.ts';
import { createAssignmentTexts } from './texts.ts';

interface Props {
  readonly assignment: Assignment;
  readonly onClose: () => void;
}

export function ShareDialog({ assignment, onClose }: Props) {
  const lang = useLang();
  const text = createAssignmentTexts(lang);
  const page = publicAddress(pagePath(lang, 'assignment'));
  const fragment = useMemo(
    () => fragmentTo(ASSIGNMENT_FRAGMENT_KEY, { file: packFile(writeAssignment(assignment)) }),
    [assignment],
  );
  return (
    <Dialog title={assignment.title} close={assignmentTexts(lang)('close')} onClose={onClose}>
      <ShareLink path={pagePath(lang, 'assignment') + fragment} />
      <div class="assignment-stack">
        <p>
          <strong>{text('keepFile')}</strong> {text('fileUse', { page })}
        </p>
        <div class="button-row">
          <Button isPrimary onClick={() => saveAssignmentFile(assignment)}>
            <Download /> {text('saveFile')}
          </Button>
          <LinkButton href={resultsPath(lang, assignmentId(assignment))}>{text('results')}</LinkButton>
        </div>
      </div>
    </Dialog>
  );
}
