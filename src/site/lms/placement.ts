/** Where an LMS has placed a package. SCORM 1.2 does not say, but the same package may be part of several courses. */

export interface Placement {
  /** The same for all uploads to a Moodle activity. In another LMS, it is the package's path. */
  readonly activity: string;
  /** Known only in Moodle. Elsewhere, the package id stands for the course. */
  readonly courseId: string | undefined;
}

/**
 * Extracts the part of a Moodle package path that identifies the activity. In that path, the first number names the
 * activity and the second counts its uploads, as in `/pluginfile.php/7/mod_scorm/content/2/`.
 */
export const moodleActivity = (root: string) => /^(.*\/\d+)\/mod_scorm\/content\/\d+\/$/.exec(root)?.[1];

/** `player` is the window with the SCORM API. Moodle gives its body a class such as `course-5`. */
export function placementOf(root: string, player: Window | undefined): Placement {
  const courseId = /(?:^| )course-(\d+)(?: |$)/.exec(player?.document.body?.className ?? '')?.[1];
  return { activity: moodleActivity(root) ?? root, courseId };
}
