/** Renders a tab's open windows in stacking order: an action's dialog, the task viewer, an error. */
import { contextOf, fillForm } from '#course/web-interface/action.ts';
import { findAction } from '#course/web-interface/actions/index.ts';
import type { NodeTab, OpenDialog } from '#course/web-interface/browser.ts';
import { useControls } from '../controls.ts';
import { DialogView } from '../dialog/DialogView.tsx';
import { Window } from '../dialog/Window.tsx';
import { MarkIcon } from '../MarkIcon.tsx';
import { Parts } from '../parts/Parts.tsx';
import { taskView } from '../task-log.ts';
import { type InterfaceModel, windowOf } from '../view-model.ts';
import { TaskViewer } from './TaskViewer.tsx';

interface Props {
  readonly picture: InterfaceModel;
  readonly tab: NodeTab;
}

function ActionWindow({ picture, tab, dialog }: Props & { readonly dialog: OpenDialog }) {
  const action = findAction(dialog.action);
  if (!action) return null;
  const context = contextOf(picture, dialog, picture.resources);
  const filled = fillForm(action, context, dialog.entered);
  if (filled)
    return (
      <DialogView dialog={dialog} shown={{ action, context, filled }} isSending={tab.sent !== undefined} />
    );
  const { title = picture.text(action.label), parts = [] } = windowOf(action.id, context) ?? {};
  return (
    <Window title={title} size="wide">
      <Parts parts={parts} context={context} isInWindow />
    </Window>
  );
}

export function Windows({ picture, tab }: Props) {
  const { text, onGesture } = useControls();
  const { dialog, error } = tab;
  const task = tab.task === undefined ? undefined : taskView(picture, tab.task);
  const close = (click: MouseEvent) => onGesture({ kind: 'close' }, click);
  const ok = (
    <button type="button" class="pve-button is-primary" onClick={close}>
      {text('ok')}
    </button>
  );
  return (
    <>
      {dialog ? (
        <div inert={(task ?? error) !== undefined}>
          <ActionWindow key={dialog.action} picture={picture} tab={tab} dialog={dialog} />
        </div>
      ) : null}
      {task ? (
        <div inert={error !== undefined}>
          <Window title={task.title} size="wide">
            <TaskViewer task={task} context={contextOf(picture, tab, picture.resources)} />
          </Window>
        </div>
      ) : null}
      {error === undefined ? null : (
        <Window title={text('mark.error')} size="narrow" footer={ok}>
          <p class="pve-error" role="alert">
            <MarkIcon mark="error" />
            {error}
          </p>
        </Window>
      )}
    </>
  );
}
