import type { ScreenOptions } from './screen.ts';
import type { StepFiles } from './step-files.ts';

export interface DemoPlaybackOptions extends ScreenOptions {
  readonly from?: number;
  /** Ids of the steps to show. Default: all. */
  readonly chosen?: readonly string[] | undefined;
  /** Default: true. */
  readonly canClick?: boolean;
  /** Without prepared steps, a seek replays the script. */
  readonly files?: StepFiles | undefined;
}
