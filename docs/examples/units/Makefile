words: main.o words.o
	$(CC) $(LDFLAGS) $^ -o $@
main.o words.o: words.h
