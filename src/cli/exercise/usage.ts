export const CHECK_USAGE = 'check FILE|FOLDER…';

export const CHECK_OPTIONS = `  FILE     an exercise with its texts under "texts:"
  FOLDER   a folder with exercise.yaml, or one that contains several exercises

Each problem is printed as FILE:LINE: step 'ID': CAUSE, and the exit code is 1.`;
