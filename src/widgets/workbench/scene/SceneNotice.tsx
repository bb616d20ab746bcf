/** The scene's status line: progress of a setup or replay, and errors with a way to retry. */
import { useEffect, useState } from 'preact/hooks';
import { useLang } from '../../ui/frame/lang.ts';
import type { Notice } from './notice.ts';
import { noticeText } from './notice-text.ts';
import type { ClusterScene } from './page-scenes.ts';
import './scene-notice.css';
import { sceneTexts } from './texts.ts';

/** The delay before the progress bar appears, so that it does not flicker for short tasks. */
const PROGRESS_DELAY_MS = 500;

function canRetry(notice: Notice): boolean {
  if (notice.code === 'partial') return notice.reason === 'cancelled';
  return notice.code === 'not-loaded' || notice.code === 'cancelled';
}

function useIsSlow(isBusy: boolean): boolean {
  const [isSlow, setIsSlow] = useState(false);
  useEffect(() => {
    setIsSlow(false);
    const timer = isBusy ? setTimeout(() => setIsSlow(true), PROGRESS_DELAY_MS) : undefined;
    return () => clearTimeout(timer);
  }, [isBusy]);
  return isBusy && isSlow;
}

interface Props {
  readonly scene: ClusterScene;
  /** Whether to offer a Cancel button. Cancelling a replay leaves the run at an earlier state. */
  readonly canCancel?: boolean;
}

export function SceneNotice({ scene, canCancel = true }: Props) {
  const text = sceneTexts(useLang());
  const keptRun = scene.keptRun.value;
  const notice = scene.notice.value ?? keptRun;
  const isKept = keptRun !== undefined && notice === keptRun;
  const progress = scene.progress.value;
  const isSlow = useIsSlow(progress !== undefined);
  const activity = text(scene.isReplaying ? 'replaying' : 'preparing');
  const message = isKept ? `${noticeText(text, notice)} ${text('kept')}` : noticeText(text, notice);
  const dismiss = () => {
    scene.notice.value = undefined;
    if (isKept) scene.keptRun.value = undefined;
  };
  return (
    <div class="scene-notice" role="status" data-kind={isSlow ? 'progress' : notice?.code}>
      {isSlow || notice ? <p>{isSlow ? activity : message}</p> : null}
      {isSlow ? <progress value={progress} aria-label={activity} aria-live="off" /> : null}
      {/* One button for both actions keeps the keyboard focus after a cancel. */}
      {(isSlow ? canCancel : notice && canRetry(notice)) ? (
        <button type="button" class="button" onClick={() => (isSlow ? scene.cancel() : scene.retry())}>
          {text(isSlow ? 'cancel' : 'retry')}
        </button>
      ) : null}
      {notice && scene.status.value === 'ready' ? (
        <button type="button" class="button" onClick={dismiss}>
          {text(isKept ? 'replace' : 'dismiss')}
        </button>
      ) : null}
    </div>
  );
}
