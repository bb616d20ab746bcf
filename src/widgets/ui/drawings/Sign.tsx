/** @deprecated Use `src/widgets/ui/drawings/StatusIcon.tsx`. */
export { Status, StatusIcon as Sign, type Tone } from './StatusIcon.tsx';
