/** What the worker and its page say to each other: one request, then parts of the answer, then the end. */
export type JobMessage<Part> = { readonly isDone: false; readonly part: Part } | { readonly isDone: true };

export type JobName = 'arena' | 'years' | 'my-cluster' | 'lab-check' | 'grade' | 'exercise-check';

export interface JobRequest<Name extends JobName, Request> {
  readonly name: Name;
  readonly request: Request;
}
