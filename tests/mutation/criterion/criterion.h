/* tests/mutation/criterion/criterion.h: as much of Criterion as the tests of the models need, for
 * tests/mutation/killer.c: there a test is a call and no process, as thousands of mutants are shown
 * to it. The first thing that does not hold ends it. */
#ifndef CS_MUTATION_CRITERION_H
#define CS_MUTATION_CRITERION_H

#include <math.h>
#include <stdio.h>
#include <string.h>

struct cs_test {
    const char *name; /* "suite/test" */
    void (*run)(void);
    struct {
        int none; /* so that a list without options is not empty */
        void (*init)(void), (*fini)(void);
    } options;
};

/* The program's list of tests: each adds itself before main. */
void cs_test_add(const struct cs_test *test);

/* Ends the test that runs. */
[[noreturn]] void cs_test_fail(const char *file, int line);

#define Test(suite, id, ...)                                                                       \
    static void suite##_##id(void);                                                                \
    __attribute__((constructor)) static void add_##suite##_##id(void)                              \
    {                                                                                              \
        static const struct cs_test test = {#suite "/" #id, suite##_##id, {0, __VA_ARGS__}};       \
        cs_test_add(&test);                                                                        \
    }                                                                                              \
    static void suite##_##id(void)

#define cr_expect(condition, ...) ((condition) ? (void)0 : cs_test_fail(__FILE__, __LINE__))
#define cr_expect_fail(...)            cs_test_fail(__FILE__, __LINE__)
#define cr_expect_not(condition, ...)  cr_expect(!(condition))
#define cr_expect_eq(a, b, ...)        cr_expect((a) == (b))
#define cr_expect_neq(a, b, ...)       cr_expect((a) != (b))
#define cr_expect_lt(a, b, ...)        cr_expect((a) < (b))
#define cr_expect_leq(a, b, ...)       cr_expect((a) <= (b))
#define cr_expect_gt(a, b, ...)        cr_expect((a) > (b))
#define cr_expect_geq(a, b, ...)       cr_expect((a) >= (b))
#define cr_expect_null(a, ...)         cr_expect((a) == NULL)
#define cr_expect_not_null(a, ...)     cr_expect((a) != NULL)
#define cr_expect_str_eq(a, b, ...)    cr_expect(strcmp((a), (b)) == 0)
#define cr_expect_str_neq(a, b, ...)   cr_expect(strcmp((a), (b)) != 0)
#define cr_expect_float_eq(a, b, by, ...) cr_expect(fabs((a) - (b)) <= (by))

#define cr_assert          cr_expect
#define cr_assert_fail     cr_expect_fail
#define cr_assert_not      cr_expect_not
#define cr_assert_eq       cr_expect_eq
#define cr_assert_neq      cr_expect_neq
#define cr_assert_lt       cr_expect_lt
#define cr_assert_leq      cr_expect_leq
#define cr_assert_gt       cr_expect_gt
#define cr_assert_geq      cr_expect_geq
#define cr_assert_null     cr_expect_null
#define cr_assert_not_null cr_expect_not_null
#define cr_assert_str_eq   cr_expect_str_eq

#endif
