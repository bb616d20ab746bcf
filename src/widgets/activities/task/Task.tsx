/** The page of one task: reads the assignment and the task from the URL, and loads the view that runs it. */
import { guarded } from '../../ui/frame/ErrorBoundary.tsx';
import { useModule } from '../../ui/frame/useModule.ts';
import '../shared-exercise/played.css';
import { useAddressFields } from '../shared-exercise/useAddressFields.ts';
import type { Course } from './TaskDesk.tsx';
import { taskTexts } from './texts.ts';

// A static import would move the simulator into the chunk that every cluster diagram needs.
const loadDesk = () => import('./TaskDesk.tsx');

function Task(course: Course) {
  const fields = useAddressFields('task');
  const desk = useModule(loadDesk, true);
  if (fields === undefined || !desk) return <p role="status">{taskTexts(course.lang)('loading')}</p>;
  const { assignment: id = '', task: taskId = '' } = fields ?? {};
  return <desk.TaskDesk key={`${id} ${taskId}`} {...{ course, id, taskId }} />;
}

export default guarded(Task);
