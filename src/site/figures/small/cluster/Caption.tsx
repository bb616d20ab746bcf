/** The caption of a figure's state: the result in bold, followed by the reason. */
export function Caption({ result, detail }: { readonly result: string; readonly detail: string }) {
  return (
    <>
      <b>{result}</b> {detail}
    </>
  );
}
