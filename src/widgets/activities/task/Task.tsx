/** The page of one task: reads the assignment and the task from the URL, and loads the view that runs it. */
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { useModule } from '../../ui/frame/useModule.ts';
import '../shared-exercise/played.css';
import { useFragmentFields } from '../shared-exercise/useFragmentFields.ts';
import type { TaskCourseData } from './TaskView.tsx';
import { taskTexts } from './texts.ts';

// A static import would move the simulator into the chunk that every cluster picture needs.
const loadView = () => import('./TaskView.tsx');

function Task(course: TaskCourseData) {
  const fields = useFragmentFields('task');
  const view = useModule(loadView, true);
  if (fields === undefined || !view) return <p role="status">{taskTexts(course.lang)('loading')}</p>;
  const { assignment: id = '', task: taskId = '' } = fields ?? {};
  return <view.TaskView key={`${id} ${taskId}`} course={course} id={id} taskId={taskId} />;
}

export default withErrorBoundary(Task);
