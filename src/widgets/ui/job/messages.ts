/** The messages between the page and the worker: one request, then partial results, then a done message. */
export type JobMessage<Part> = { readonly isDone: false; readonly part: Part } | { readonly isDone: true };

export type JobName =
  'arena' | 'years' | 'my-cluster' | 'lab-check' | 'grade' | 'exercise-check' | 'shop-game';

export interface JobRequest<Name extends JobName, Request> {
  readonly name: Name;
  readonly request: Request;
}
