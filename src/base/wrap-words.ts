/** Breaks `text` at spaces into lines of at most `width`. A longer word gets a line to itself. */
export function wrapWords(text: string, width: number, measure = (part: string): number => part.length): string[] {
  const lines: string[] = [];
  for (const word of text.split(' ')) {
    const last = lines.at(-1);
    if (last !== undefined && measure(last) + measure(word) < width) lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }
  return lines;
}
