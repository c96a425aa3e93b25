/** Splits at semicolons, because the subjects of certificates contain commas. A subject escapes its semicolons. */
export function splitPrincipals(text: string | undefined): string[] {
  return (text?.match(/(?:\\.|[^;])+/g) ?? []).map((each) => each.trim());
}
