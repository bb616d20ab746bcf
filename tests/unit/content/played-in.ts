/** The steps and commands that the source of a how-to guide prints. */
export const playedIn = (text: string) =>
  [...text.matchAll(/<Played step="([^"]+)"(?: commands=\{(\[.*?\])\})?/g)].map(([, step, commands]) => ({
    step,
    beginnings: commands && [...commands.matchAll(/(['"])(.+?)\1(?=[,\]])/g)].map((match) => match[2]),
  }));
