// On a busy machine, the gateway logs that its process was blocked. Tests that compare a whole log leave those lines
// out.

export const isStall = (line: string): boolean => line.includes('this process was blocked for');

export const withoutStalls = (text: string): string =>
  text
    .split('\n')
    .filter((line) => !isStall(line))
    .join('\n');
