export const deliveryAdvice = ({ written, signalled }: Record<'written' | 'signalled', number>): string[] => [
  ...(written > 0
    ? ['written: nothing shows that the program has read the file. Set deploy.verify, or --verify of keeper exec']
    : []),
  ...(signalled > 0
    ? ['signalled: nothing shows that the program took the file. Set deploy.verify, or --verify of keeper exec']
    : []),
]
