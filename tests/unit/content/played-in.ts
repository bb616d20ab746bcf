/** Extracts the step id and command prefixes of each `<Played>` element in a how-to guide's MDX. */
export const findPlayedSteps = (text: string) =>
  [...text.matchAll(/<Played step="([^"]+)"(?: commands=\{(\[.*?\])\})?/g)].map(([, step, commands]) => ({
    step,
    beginnings: commands && [...commands.matchAll(/(['"])(.+?)\1(?=[,\]])/g)].map((match) => match[2]),
  }));
