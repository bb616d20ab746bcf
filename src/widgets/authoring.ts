/**
 * The public interface for widgets: the only module that a widget needs besides its own files, texts and model.
 * It holds only named re-exports.
 */

// The frame, and the settings in the link.

export { actionCodec, useActionLog } from './ui/controls/action-log.ts';
export {
  duration,
  flag,
  ifSet,
  linkCodec,
  list,
  numberWhere,
  oneOf,
  optional,
  row,
  share,
  whole,
} from './ui/controls/link-fields.ts';
export { Disclosure } from './ui/frame/Disclosure.tsx';
export { withErrorBoundary } from './ui/frame/ErrorBoundary.tsx';
export { importWithRetry } from './ui/frame/import-with-retry.ts';
export { LinkedFrame } from './ui/frame/LinkedFrame.tsx';
export { useLang } from './ui/frame/lang.ts';
export { MoreInColumn } from './ui/frame/MoreInColumn.tsx';
export { pagePath } from './ui/frame/page-path.ts';
export { type LinkedSettings, useLinkedSettings } from './ui/frame/useLinkedSettings.ts';
export { WidgetFrame } from './ui/frame/WidgetFrame.tsx';

// Controls.

export { Button } from './ui/controls/Button.tsx';
export { Checkbox } from './ui/controls/Checkbox.tsx';
export { Choice } from './ui/controls/Choice.tsx';
export { ClickerSteps } from './ui/controls/ClickerSteps.tsx';
export { DurationField } from './ui/controls/DurationField.tsx';
export { NumberField } from './ui/controls/NumberField.tsx';
export { PercentField } from './ui/controls/PercentField.tsx';
export { Player } from './ui/controls/Player.tsx';
export { Presets } from './ui/controls/Presets.tsx';
export { RowList } from './ui/controls/RowList.tsx';
export { Select } from './ui/controls/Select.tsx';
export { Slider } from './ui/controls/Slider.tsx';
export { Stepper } from './ui/controls/Stepper.tsx';
export { WholeNumberField } from './ui/controls/WholeNumberField.tsx';

// Drawings, charts and readouts.

export { Chart } from './ui/chart/Chart.tsx';
export { Cursor, Lane } from './ui/chart/Lanes.tsx';
export { ArchitecturePicture } from './ui/drawings/ArchitecturePicture.tsx';
export { CountMeter, LevelMeter } from './ui/drawings/Meter.tsx';
export { GuestPill, NodeBox, PowerButton, QDeviceMark } from './ui/drawings/Node.tsx';
export { NodePair, PairedNode } from './ui/drawings/NodePair.tsx';
export { Disk, Disks, Vdev, Vdevs } from './ui/drawings/Pool.tsx';
export type { Tone } from './ui/drawings/StatusIcon.tsx';
export { ProgramOutput, Verdict } from './ui/drawings/Verdict.tsx';
export { Wires } from './ui/drawings/Wires.tsx';
export { Figures } from './ui/readouts/Figures.tsx';
export { Legend } from './ui/readouts/Legend.tsx';
export { Table } from './ui/readouts/Table.tsx';

// Texts, and numbers and durations in the reader's notation.

export { formatHours } from '../availability/notation/duration.ts';
export { formatNumber } from '../availability/notation/format-number.ts';
export { clockText, durationText, spanText } from '../i18n/duration.ts';
export { type Lang, toLang } from '../i18n/language.ts';
export { tableFor, textsFor } from '../i18n/texts.ts';

// Availability formulas.

export {
  parallelUnavailability,
  redundantUnavailability,
  seriesUnavailability,
} from '../availability/combine.ts';
export { downtimeIn, periodHours } from '../availability/downtime.ts';
export { announced } from './ui/announce/announced.ts';
