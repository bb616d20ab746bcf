/** @deprecated Use `src/widgets/ui/chart/Chart.tsx`. */
export { type Axis, Chart, type Plot, type Series } from '../ui/chart/Chart.tsx';
