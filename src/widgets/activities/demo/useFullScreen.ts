/** The demo's size: in its place, filling the window, or in the browser's full-screen mode. */
import { useEffect, useRef, useState } from 'preact/hooks';
import { useFullSize } from '../../workbench/useFullSize.ts';

export interface PlayerSize {
  /** Whether the workbench fills the window; undefined until that was first set. */
  readonly isFullSize: boolean | undefined;
  /** Ending full size also ends full screen. */
  readonly setFullSize: (isFullSize: boolean) => void;
  /** False in a frame without that permission, and on some phones. The demo can then only fill the window. */
  readonly isAllowed: boolean;
  readonly isFullScreen: boolean;
  readonly toggle: () => void;
}

/** The whole page goes full screen, so that notices and dialogs outside the workbench stay visible. */
export function useFullScreen(id: string): PlayerSize {
  const [isFullSize, setFullSize] = useFullSize(id);
  const [isAllowed, setAllowed] = useState(true);
  const [isEntered, setEntered] = useState(false);
  useEffect(() => setAllowed(Boolean(document.fullscreenEnabled)), []);
  useEffect(() => {
    if (!isFullSize) return undefined;
    const onChange = (): void => {
      if (document.fullscreenElement) setEntered(true);
      else setFullSize(false);
    };
    document.addEventListener('fullscreenchange', onChange);
    // The change may have come before this effect.
    if (document.fullscreenElement) setEntered(true);
    return () => {
      document.removeEventListener('fullscreenchange', onChange);
      setEntered(false);
      if (document.fullscreenElement) void document.exitFullscreen();
    };
  }, [isFullSize]);
  const isFullScreen = isAllowed ? isEntered : isFullSize === true;
  const isWanted = useRef(isFullSize);
  isWanted.current = isFullSize;
  // The browser may grant the request after full size has ended.
  const onGranted = (): unknown => isWanted.current || document.exitFullscreen();
  const toggle = (): void => {
    setFullSize(!isFullScreen);
    if (isAllowed && !isFullScreen)
      document.documentElement.requestFullscreen().then(onGranted, () => setAllowed(false));
  };
  return { isFullSize, setFullSize, isAllowed, isFullScreen, toggle };
}
