/** The task pane's code as one lazily loaded chunk. The workbench renders without waiting for it. */
export { loadExercise } from '../../workbench/exercises.ts';
export { loadWhenIdle } from '../../workbench/load-when-idle.ts';
export { LabTaskPane } from './LabTaskPane.tsx';
export { LabController } from './lab-controller.ts';
export { recordEvents } from './record-events.ts';
export { loadOtherRevision } from './revision.ts';
