export const inHall = ['Ada', 'Bo', 'Cy', 'Di', 'Ed']
export const atHome = ['Fay', 'Gus']
export const candidates = ['Hal', 'Ida', 'Jo', 'Kim']
