/** The lab guide's code as one lazily loaded chunk. The workbench renders without waiting for it. */
export { loadExercise } from '../../workbench/exercises.ts';
export { loadWhenIdle } from '../../workbench/load-when-idle.ts';
export { Guide } from './guide.ts';
export { LabGuide } from './LabGuide.tsx';
export { recordEvents } from './record-events.ts';
export { loadOtherRevision } from './revision.ts';
