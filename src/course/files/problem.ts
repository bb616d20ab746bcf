/** The reasons why a shared file or link cannot be used. */

/** Maps the value of a file's `format` field to the kind of file. */
export const FILE_KINDS = {
  'quorate-exercise': 'exercise',
  'quorate-assignment': 'assignment',
  'quorate-exercise-draft': 'exercise-draft',
  'quorate-assignment-draft': 'assignment-draft',
  'quorate-hand-in': 'hand-in',
  'quorate-deck': 'deck',
  'quorate-record': 'record',
} as const;

export type FileKind = (typeof FILE_KINDS)[keyof typeof FILE_KINDS];

export type FileProblem =
  /** `damaged`: of the expected kind, but truncated or garbled. `foreign`: not a file of this course. */
  | {
      readonly problem:
        | 'empty'
        | 'unreadable'
        | 'not-text'
        | 'damaged'
        | 'damaged-link'
        | 'foreign'
        | 'newer';
    }
  | { readonly problem: 'other-kind'; readonly found: FileKind }
  | { readonly problem: 'too-large'; readonly bytesMax: number }
  /** `field` is a path such as `tasks.2.case`. */
  | { readonly problem: 'invalid'; readonly field: string }
  | { readonly problem: 'over-limit'; readonly field: string; readonly limit: number };
