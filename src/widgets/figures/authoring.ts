/**
 * The public interface for figures: the only module that a figure needs besides its own files, texts, icons and model.
 * It holds only named re-exports.
 */

// The cast, and the geometry that places it.

export { At, type Placement } from '../ui/drawings/cast/At.tsx';
export { Block, type BlockState } from '../ui/drawings/cast/Block.tsx';
export { Cable, cutPoint, Heart, Heartbeats, LanPath } from '../ui/drawings/cast/Cable.tsx';
export { Customer, Customers } from '../ui/drawings/cast/Customer.tsx';
export { Disk, Order, type OrderState, orderSlotOf } from '../ui/drawings/cast/Disk.tsx';
export {
  along,
  type Box,
  between,
  coordinates,
  lengthOf,
  mix,
  type Point,
  pathThrough,
  type Route,
  rounded,
} from '../ui/drawings/cast/geometry.ts';
export { HaMark } from '../ui/drawings/cast/HaMark.tsx';
export { Badge, Bubble, Label, LINE_HEIGHT, ToneSign, textWidth } from '../ui/drawings/cast/Label.tsx';
export { memoized } from '../ui/drawings/cast/memoized.ts';
export { QDevice } from '../ui/drawings/cast/QDevice.tsx';
export {
  FACEPLATE_HEIGHT,
  NetworkSwitch,
  Server,
  type ServerState,
} from '../ui/drawings/cast/Server.tsx';
export { EmptyLot, GUEST_SIZE, Guest, Shop } from '../ui/drawings/cast/Shop.tsx';
export { Ring, Stopwatch } from '../ui/drawings/cast/Timer.tsx';
export { slotOf, Vote, VoteTray } from '../ui/drawings/cast/Vote.tsx';
export { SQUARES_WIDTH, Squares } from '../ui/drawings/Squares.tsx';
export type { Tone } from '../ui/drawings/StatusIcon.tsx';

// The player, and the functions of time from which a figure computes its frames.

export { withErrorBoundary } from '../ui/frame/ErrorBoundary.tsx';
export { useLang } from '../ui/frame/lang.ts';
export {
  type Action,
  type Figure,
  type Figures,
  type FigureTexts,
  type Frame,
  type FrameInput,
  type Handle,
  type Layout,
  type Moment,
  type Scrubber,
  type Setting,
  type Slider,
  WIDTHS,
} from '../ui/live-figure/figure.ts';
export { playerOf } from '../ui/live-figure/LiveFigure.tsx';
export { SliderTrack } from '../ui/live-figure/SliderTrack.tsx';
export { liveFigureTexts, textsOfFigure } from '../ui/live-figure/texts.ts';
export {
  eased,
  linear,
  momentAt,
  momentWith,
  nextOf,
  phaseAt,
  sliderValue,
  timeLapse,
  timeOf,
} from '../ui/live-figure/time.ts';

// The usual drawing, and the failover that all figures show.

export { type FailoverCase, failoverCase } from './failover-case.ts';
export {
  BELOW_SHOP,
  diskOf,
  haMarkOf,
  heightWithDisk,
  LabelledShop,
  powerSwitchOf,
  shopFrontOf,
  type TwoServers,
  twoServers,
} from './two-servers.tsx';

// Texts, and numbers and durations in the reader's notation.

export { formatHours } from '#availability/notation/duration.ts';
export { formatNumber } from '#availability/notation/format-number.ts';
export {
  formatAvailability,
  formatPercent,
  formatPercentExactly,
} from '#availability/notation/percent.ts';
export { clockText, durationText, minuteClockText, secondsText } from '#i18n/duration.ts';
export type { Lang } from '#i18n/language.ts';
export { type Texts, textsFor } from '#i18n/texts.ts';
