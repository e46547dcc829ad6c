/** Writes rows of text as CSV that's safe to open in a spreadsheet. */

export function formatCsvRows(rows: readonly (readonly string[])[], lineEnd = '\n'): string {
  return rows.map((row) => `${row.map((cell) => quote(defuseFormula(cell))).join(',')}${lineEnd}`).join('');
}

/** Spreadsheets evaluate a cell that starts like a formula, unless it follows an apostrophe. */
function defuseFormula(text: string): string {
  return /^[=+@\t\r]|^-(?![\d.]+$)/.test(text) ? `'${text}` : text;
}

function quote(cell: string): string {
  return /[",\r\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell;
}
