/**
 * The main buttons of the reliability block diagram editor: duplicate the selected block or group, and fail or repair
 * it.
 */
import { addInParallel, blockLimit } from '#course/models/block-diagram/edit.ts';
import { isWorking } from '#course/models/block-diagram/failure.ts';
import { blockCount, findNode, type Group, nameOf } from '#course/models/block-diagram/tree.ts';
import { announced, Button, Status, useLang } from '../../../authoring.ts';
import { blockDiagramTexts } from './texts.ts';

interface Props {
  readonly root: Group;
  readonly selectedId: string;
  readonly failedIds: readonly string[];
  readonly change: (root: Group) => void;
  readonly fail: (ids: readonly string[]) => void;
}

export function Actions({ root, selectedId, failedIds, change, fail }: Props) {
  const text = blockDiagramTexts(useLang());
  const isFailed = failedIds.includes(selectedId);
  const isUp = isWorking(root, failedIds);
  return (
    <div class="button-row bb-actions">
      <Button
        disabled={blockCount(root) >= blockLimit}
        onClick={() => change(addInParallel(root, selectedId))}
      >
        {text('twin', { name: nameOf(findNode(root, selectedId) ?? root) })}
      </Button>
      <Button
        onClick={() =>
          fail(isFailed ? failedIds.filter((id) => id !== selectedId) : [...failedIds, selectedId])
        }
      >
        {text(isFailed ? 'repair' : 'fail')}
      </Button>
      <span role="status" {...announced}>
        <Status tone={isUp ? 'healthy' : 'failed'}>{text(isUp ? 'up' : 'down')}</Status>
      </span>
    </div>
  );
}
